package io.ngrid.felix.shop;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/** An element type whose JSON shows whether its annotations were honoured. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Order(
        @JsonProperty("id") long number,
        @JsonFormat(pattern = "dd.MM.uuuu") LocalDate day,
        String note) {}
