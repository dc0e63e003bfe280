package dev.inlay.controlplane.dashboard.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.inlay.dashboard.internal.instance.Instance;
import dev.inlay.time.TimeSource;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ComposeServicesTests {

    private final Map<String, List<String>> dns = new HashMap<>();
    private final ComposeServices services = new ComposeServices(
            List.of("orders", "client"), List.of(), Path.of("/logs"), this::addresses, TimeSource.system());

    private InetAddress[] addresses(String host) throws UnknownHostException {
        List<String> found = dns.get(host);
        if (found == null) {
            throw new UnknownHostException(host);
        }
        return found.stream().map(NetUtil::createInetAddressFromIpAddressString).toArray(InetAddress[]::new);
    }

    @Test
    void eachContainerOfAServiceIsOneInstance() {
        dns.put("orders", List.of("192.0.2.3", "192.0.2.2", "2001:db8::2", "2001:db8::3"));
        dns.put("client", List.of("192.0.2.4"));

        assertThat(services.instances())
                .extracting(Instance::appId, Instance::host)
                .containsExactly(
                        tuple("client", "192.0.2.4"), tuple("orders", "192.0.2.2"), tuple("orders", "192.0.2.3"));
    }

    @Test
    void aContainerStaysTheSameInstanceUntilAnotherServiceGetsItsAddress() {
        dns.put("orders", List.of("192.0.2.2"));
        Instance first = services.instances().get(0);

        assertThat(services.instances()).containsExactly(first);
        dns.put("client", List.of("192.0.2.2"));
        dns.remove("orders");
        assertThat(services.instances())
                .singleElement()
                .extracting(Instance::key)
                .isNotEqualTo(first.key());
    }

    @Test
    void aServiceThatIsNotRunningHasOnlyItsLog() {
        assertThat(services.instances()).isEmpty();
        assertThat(services.logFiles()).containsEntry(Path.of("/logs/orders.log"), "orders");
    }
}
