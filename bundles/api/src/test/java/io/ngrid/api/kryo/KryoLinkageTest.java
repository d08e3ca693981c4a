package io.ngrid.api.kryo;

import static org.assertj.core.api.Assertions.assertThat;

import com.esotericsoftware.kryo.Kryo;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import org.junit.jupiter.api.Test;

class KryoLinkageTest {
    @Test
    void recognizesClassesThatAreWiredToAnotherKryo() throws Exception {
        URL[] path = {location(Kryo.class), location(FieldSamples.class)};
        try (URLClassLoader other = new URLClassLoader(path, ClassLoader.getPlatformClassLoader())) {
            for (Class<?> type : List.of(FieldSamples.SelfWritten.class, FieldSamples.Celsius.class)) {
                assertThat(KryoLinkage.usesAnotherKryo(type)).isFalse();
                assertThat(KryoLinkage.usesAnotherKryo(other.loadClass(type.getName())))
                        .isTrue();
            }
            assertThat(KryoLinkage.usesAnotherKryo(other.loadClass(KryoLinkageTest.class.getName())))
                    .isFalse();
        }
    }

    private static URL location(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }
}
