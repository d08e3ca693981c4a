package io.ngrid.amqp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.amqp.settings.AmqpSettings;
import io.ngrid.api.ConfigurationException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AmqpConfigTest {
    private static AmqpConfig parse(Map<String, String> settings) {
        return AmqpConfig.builder()
                .authenticator(Authenticator.of("a", "b"))
                .settings(settings)
                .build();
    }

    @Test
    void isSafeByDefault() {
        AmqpConfig config = parse(Map.of("port", " "));
        assertThat(config.get(AmqpSettings.HOST)).isEqualTo("127.0.0.1");
        assertThat(config.get(AmqpSettings.PORT)).isEqualTo(5672);
        assertThat(config.get(AmqpSettings.TEXT_AS_DATA)).isEmpty();
        assertThat(config.patterns("admin", Permission.CREATE)).containsExactly("*");
        assertThat(config.patterns("manager", Permission.CONSUME)).containsExactly("*");
        assertThat(config.patterns("manager", Permission.CREATE)).isEmpty();
        assertThat(config.patterns("viewer", Permission.CONSUME)).isEmpty();
        assertThatThrownBy(AmqpConfig.builder()::build).hasMessageContaining("no authenticator");
    }

    @ParameterizedTest
    @CsvSource({"64,8,32", "64,1,16", "128,8,32", "128,16,64", "256,8,64", "512,8,64", "1024,8,128", "4096,8,256"})
    void theDefaultBufferFitsTheHeapAndFourMessages(long heapMib, int messageMib, long bufferMib) {
        assertThat(AmqpConfig.defaultBuffer(heapMib << 20, messageMib << 20)).isEqualTo(bufferMib << 20);
    }

    @Test
    void readsTheSyntaxOfTheOtherFiles() {
        AmqpConfig config = parse(Map.of(
                "Port", "OFF",
                "buffer.max", "1 GiB",
                "frame.size.max", "'8K'",
                "lease", "2m",
                "redelivery.delay", "0",
                "auto.create", "FALSE",
                "text.as.data", "invoices, news.*",
                "tls.protocols", "TLSv1.3; TLSv1.2",
                "role.eu.shop.send", "a/b, orders.*"));
        assertThat(config.get(AmqpSettings.PORT)).isEqualTo(AmqpConfig.OFF);
        assertThat(config.bufferMax()).isEqualTo(1L << 30);
        assertThat(config.get(AmqpSettings.FRAME_SIZE_MAX)).isEqualTo(8_192);
        assertThat(config.get(AmqpSettings.LEASE)).isEqualTo(Duration.ofMinutes(2));
        assertThat(config.get(AmqpSettings.REDELIVERY_DELAY)).isZero();
        assertThat(config.get(AmqpSettings.AUTO_CREATE)).isFalse();
        assertThat(config.get(AmqpSettings.TEXT_AS_DATA)).containsExactly("invoices", "news.*");
        assertThat(config.get(AmqpSettings.TLS_PROTOCOLS)).contains(List.of("TLSv1.3", "TLSv1.2"));
        assertThat(config.patterns("eu.shop", Permission.SEND)).containsExactly("a/b", "orders.*");
    }

    @Test
    void aSetterAndAKeyChangeTheSameSetting() {
        AmqpConfig.Builder builder = AmqpConfig.builder().authenticator(Authenticator.of("a", "b"));
        assertThat(builder.port(1).settings(Map.of("port", "2")).build().get(AmqpSettings.PORT))
                .isEqualTo(2);
        assertThat(builder.port(3).build().get(AmqpSettings.PORT)).isEqualTo(3);
        assertThatThrownBy(builder.port(65_536)::build).hasMessageContaining("port = 65536 is not allowed");
    }

    @Test
    void anAddressBeyondLoopbackNeedsTlsOrInsecure() {
        assertThatThrownBy(() -> parse(Map.of("host", "0.0.0.0")))
                .hasMessageContainingAll("tls.certificate", "insecure");
        assertThat(parse(Map.of("host", "0.0.0.0", "insecure", "true")).get(AmqpSettings.INSECURE))
                .isTrue();
        assertThat(parse(Map.of("host", "0.0.0.0", "tls.certificate", "a.pem")).get(AmqpSettings.TLS_CERTIFICATE))
                .isPresent();
    }

    @ParameterizedTest
    @CsvSource({
        "prot,1,prot is not a setting",
        "prot,'',prot is not a setting",
        "role.a.send,${env:UNSET},${env:UNSET} has no value",
        "role.a.browse,*,role.a.browse is not a setting",
        "role.a.send,topic:news,role.a.send = topic:news is not allowed",
        "role.a.send,sales.>,only wildcard",
        "text.as.data,topic:news,text.as.data = topic:news is not allowed",
        "port,65536,port = 65536 is not allowed",
        "port,-1,port = -1 is not allowed",
        "insecure,yes,'allowed: true, false'",
        "message.size.max,4G,1024 to 16777216",
        "buffer.max,999999999999999999T,to 1099511627776",
        "buffer.max,1M,buffer.max = 1048576 is not allowed",
        "idle.timeout,30,a whole number with the unit",
        "idle.timeout,2h,'idle.timeout = 2h is not allowed; allowed: a whole number with the unit ms, s, m, h or d, from 200ms to 1h'",
        "redelivery.delay.max,1ms,at least 100ms",
        "redelivery.delay.max,2d,to 1d",
        "tls.key,a.pem,no effect without tls.certificate"
    })
    void explainsAnInvalidSetting(String key, String value, String message) {
        assertThatThrownBy(() -> parse(Map.of(key, value)))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(message);
    }
}
