package io.ngrid.management.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.spi.admin.SearchOperations.Cause;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CausesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            IOException: no route; wrapped in S3Exception: order 17 [stack trace on east] | IOException: no route; wrapped in S3Exception: order *
            java.lang.IllegalStateException: no customer C-4711.                          | java.lang.IllegalStateException: no customer *.
            rejected [client billing on west]                                             | rejected [client billing on west]
            rejected [AMQP client billing-blue (user karaf, connection amqp-7)]           | rejected
            用户456余额不足                                                                | 用户*余额不足
            Timeout:30s, S3Exception:denied                                               | Timeout:*, S3Exception:denied
            bad value "a\\"b c" of 'O'Brien' here                                         | bad value "*" of '*' here
            lease expired on alpha after 3 deliveries                                     | lease expired on * after * deliveries
            order 0f8fad5b-d9cb-469f-a165-70867728950e at 2026-01-02T03:04:05Z            | order * at *
            can't parse "abc def" as 'long' [cannot be decoded]                           | can't parse "*" as '*'
            balance -1,250.50 of ann@example.com                                          | balance * of *
            cut at "abc                                                                   | cut at "*"
            ~ ~                                                                           | (no reason)
            """)
    void removesTheDetailsOfAReason(String reason, String cause) {
        assertThat(Causes.of(reason, "alpha")).isEqualTo(cause);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            HTTP # from /orders/17                        | 404       | 503
            HTTP/1.1 #                                    | 404       | 503
            Server returned HTTP response code: # for URL | 404       | 503
            failed with status #.                         | 404       | 503
            server responded with #                       | 404       | 503
            (Service: S3, Status Code: #, Request ID: 7A) | 403       | 500
            statusCode=#                                  | 404       | 503
            FeignException: [#] during [GET]              | 404       | 503
            SQLException: #: failed                       | ORA-00001 | ORA-00060
            SQLCODE=-803,SQLSTATE=#                       | 23505     | 40P01
            SQLCODE=#,SQLSTATE=23505                      | -803      | -911
            SQL state [#]; error code [0]                 | 23505     | HY000
            SQLState '#'                                  | 23505     | 40001
            SQL Error: #, SQLState: 23000                 | 1062      | 1452
            ERROR # at line 3                             | 1062      | 1213
            [Errno #]                                     | 2         | 13
            exited with code #                            | 1         | 137
            error_code='#'                                | declined  | expired
            {"error":"#"}                                 | declined  | expired
            {"id": "a", "status": #}                      | 404       | 503
            {"id":7,"code":"#"}                           | E17       | E18
            {"errors":["bad","#"]}                        | no stock  | no card
            {'outcome': '#'}                              | declined  | expired
            {"paid":"#"}                                  | partly    | twice
            Bad Request: "{"error":"#"}"                  | declined  | expired
            {"body":"{\\"error\\":\\"#\\"}"}              | declined  | expired
            {"message":"# failed                          | ORA-00001 | ORA-00060
            """)
    void separatesErrorCodesAndJsonValues(String reason, String one, String other) {
        assertThat(Causes.of(reason.replace("#", one), "alpha")).contains(one);
        assertThat(Causes.of(reason.replace("#", other), "alpha")).contains(other);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            order # not found                    | 404         | 503
            no order #                           | ORD-00001   | ORD-00060
            HTTP 503 after # ms                  | 404         | 503
            query returned # rows                | 404         | 503
            error: # rows are invalid            | 404         | 1503
            error #                              | 2026-01-02  | 2027-01-02
            status #                             | 404ms       | 503ms
            AssertionError: #                    | 404         | 503
            unknown zip code #                   | 10115       | 80331
            http://#/orders                      | 192.168.0.1 | 172.16.0.1
            {"zipCode":"#"}                      | 10115       | 80331
            {"requestId":"#","error":"declined"} | abcdef      | fedcba
            {"order_ids":["#"]}                  | abcdef      | fedcba
            {"name":"#"}                         | Ann         | Bob
            {"code":7,"count":#}                 | 404         | 503
            {"code":7} after # attempts          | 4           | 5
            {"date":"#"}                         | Mon, 5 Jan  | Tue, 3 Feb
            {"message":"no customer #"}          | 17          | C-4711
            {"message":"no user \\"#\\""}        | ann         | bob
            {"error":"bad"} for "#"              | ann         | bob
            For input string: "#"                | abc         | def
            """)
    void mergesIdsTimesAndCounts(String reason, String one, String other) {
        assertThat(Causes.of(reason.replace("#", one), "alpha"))
                .isEqualTo(Causes.of(reason.replace("#", other), "alpha"));
    }

    @Test
    void acceptsAReasonThatIsCutAnywhere() {
        String reason = "HTTP 400: {\"a\": [\"b \\\"c\\\"\", {'code': 7}], \"id\": \"d\"}";
        for (int cut = 0; cut <= reason.length(); cut++) {
            assertThat(Causes.of(reason.substring(0, cut), "")).isNotEmpty();
            assertThat(Causes.of(reason.substring(cut), "")).isNotEmpty();
        }
    }

    @Test
    void limitsTheLengthAndTheNumberOfCauses() {
        assertThat(Causes.of("x".repeat(5_000), "")).hasSize(Causes.MAX_LENGTH);
        Causes causes = new Causes();
        for (int i = 0; i < Causes.MAX_GROUPS + 2; i++) {
            causes.add("cause " + i, i);
        }
        causes.add("cause 7", 2_000);

        assertThat(causes.largestFirst()).hasSize(Causes.MAX_GROUPS).startsWith(new Cause("cause 7", 2, 7));
    }
}
