package io.ngrid.console.auth;

import static io.ngrid.console.http.Requests.status;
import static io.ngrid.console.http.Requests.via;
import static io.ngrid.console.http.Requests.with;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.console.http.Request;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OriginPolicyTest {
    private final Map<String, String> properties = new HashMap<>(Map.of("ngrid.console.hosts", "a.example, B.example"));
    private final OriginPolicy policy = new OriginPolicy(properties::get);

    @ParameterizedTest
    @CsvSource({
        "localhost,200",
        "LOCALHOST:8181,200",
        "10.0.0.1:80,200",
        "[::1]:8181,200",
        "[::1],200",
        "b.example:8181,200",
        "c.example,421",
        "localhost.example,421",
        "127.0.0.1.example,421",
        "x.a.example,421",
        "'',421"
    })
    void otherHostNamesMustBeListedUnlessTlsChecksThem(String host, int expected) {
        assertThat(status(() -> policy.checkConnection(with("Host", host)))).isEqualTo(expected);
        assertThat(status(() -> policy.checkConnection(via("127.0.0.1", true, with("Host", host)))))
                .isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1,200",
        "::1,200",
        "0:0:0:0:0:0:0:1,200",
        "[0:0:0:0:0:0:0:1],200",
        "192.0.2.1,403",
        "2001:db8::1,403"
    })
    void remoteClientsCanBeExcluded(String address, int expected) {
        Request request = via(address, false, with());
        assertThat(status(() -> policy.checkConnection(request))).isEqualTo(200);
        properties.put("ngrid.console.remote", "false");
        assertThat(status(() -> policy.checkConnection(request))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "'','',200", "none,'',200", "same-origin,https://proxy.example,200", "'',http://localhost:8181,200",
        "same-site,http://localhost:8182,403", "cross-site,'',403", "'',http://localhost:8182,403", "'',null,403"
    })
    void browsersMayCallOnlyFromTheSameOrigin(String site, String origin, int expected) {
        assertThat(status(() -> policy.checkSameOrigin(with("Sec-Fetch-Site", site, "Origin", origin))))
                .isEqualTo(expected);
    }
}
