package dev.pileus.model.networks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.api.Json;
import dev.pileus.model.networks.acl.AttachedNic;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostBridgeTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {"upper_devices":["tap1"]} | tap1 | tap1     | false
                    {"upper_devices":["tap1"]} | tap1 | Ethernet | false
                    {"upper_devices":["tap2"]} | tap1 | tap2     | false
                    {"upper_devices":["tap2"]} | ''   | Ethernet | false
                    null                       | tap1 | tap1     | false
                    {"upper_devices":["tap2"]} | tap1 | tap1     | true
                    {"upper_devices":[]}       | tap1 | ''       | true
                    """)
    void callsANicDetachedOnlyIfNoneOfItsNamesIsAPort(
            String ports, String listed, String reported, boolean detached) {
        var fields = Map.of("name", "web", "config", Map.of("volatile.eth0.host_name", listed));
        var instance = Json.mapper().convertValue(fields, Instance.class);
        var state = Json.mapper().readTree("{\"state\":\"up\",\"bridge\":" + ports + "}");

        var fault =
                new HostBridge(Optional.of(state))
                        .fault(new AttachedNic(instance, "eth0", Map.of()), reported);

        assertThat(fault.isPresent()).isEqualTo(detached);
    }
}
