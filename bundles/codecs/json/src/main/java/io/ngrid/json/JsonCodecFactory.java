package io.ngrid.json;

import io.ngrid.api.Codec;
import io.ngrid.api.CodecFactory;
import java.util.List;
import org.osgi.service.component.annotations.Component;

/** The OSGi service of the codec. The first class is the element type, and the others are subtypes. */
@Component(property = "ngrid.codec=" + JsonCodec.NAME)
public final class JsonCodecFactory implements CodecFactory {
    /** Creates the service. */
    public JsonCodecFactory() {}

    @Override
    public Codec<?> create(List<Class<?>> classes) {
        return classes.isEmpty()
                ? JsonCodec.create(Object.class, List.of())
                : JsonCodec.create(classes.getFirst(), classes.subList(1, classes.size()));
    }
}
