package dev.inlay.spring.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.AppIdentity;
import dev.inlay.spring.InlayProperties;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.mock.env.MockEnvironment;

/** The default address of an application. */
class RuntimePropertiesMapperTests {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "inlay.enabled=true",
                "inlay.resources-paths=components",
                "inlay.config-paths=config.yaml",
                "inlay.name-resolution.type=mdns",
                "inlay.api.enabled=true",
                "inlay.api.listen-addresses=0.0.0.0"
            })
    void anApplicationIsRegisteredWithTheLoopbackAddressByDefault(String property) {
        assertThat(hostAddress(property)).isEqualTo("127.0.0.1");
    }

    @Test
    void anotherAddressCanBeSetByPropertyOrEnvironmentVariable() {
        assertThat(hostAddress("inlay.host-address=10.0.0.7")).isEqualTo("10.0.0.7");
        assertThat(hostAddress("inlay.host-address=auto"))
                .as("detected by the runtime")
                .isNull();
        assertThat(hostAddress("DAPR_HOST_IP=10.0.0.7"))
                .as("read by the runtime")
                .isNull();
    }

    private static @Nullable String hostAddress(String property) {
        String[] parts = property.split("=");
        MockEnvironment environment = new MockEnvironment().withProperty(parts[0], parts[1]);
        InlayProperties properties = Binder.get(environment).bindOrCreate("inlay", InlayProperties.class);
        return new RuntimePropertiesMapper(properties, environment)
                .runtimeOptions(new AppIdentity("orders", ""))
                .hostAddress();
    }
}
