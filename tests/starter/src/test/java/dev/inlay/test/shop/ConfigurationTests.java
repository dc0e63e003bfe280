package dev.inlay.test.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.configuration.ConfigurationClient;
import dev.inlay.configuration.ConfigurationItem;
import dev.inlay.test.TestConfigurationStores;
import dev.inlay.test.TestFaults;
import dev.inlay.test.TestTime;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.env.Environment;

@ShopTest
class ConfigurationTests {

    @Autowired
    private TestConfigurationStores stores;

    @Autowired
    private ConfigurationClient client;

    @Autowired
    private Environment environment;

    @Autowired
    private TestTime time;

    @Autowired
    private TestFaults faults;

    @RepeatedTest(2)
    void aChangeHasArrivedWhenItReturnsAndIsUndoneForTheNextTest() {
        assertThat(environment.getProperty("imported.limit")).isNull();
        assertThat(client.blocking().get("settings")).isEqualTo(Map.of("limit", ConfigurationItem.of("5")));

        stores.set("imported", "limit", "7");
        stores.delete("settings", "limit");

        assertThat(environment.getProperty("imported.limit")).isEqualTo("7");
        assertThat(client.blocking().get("settings")).isEmpty();
    }

    @Test
    void aChangeDuringAFaultArrivesAfterIt() {
        faults.fail("imported");
        stores.set("imported", "limit", "7");
        time.advance(Duration.ofMinutes(1));
        assertThat(environment.getProperty("imported.limit")).isNull();

        faults.recover("imported");
        time.advance(Duration.ofSeconds(3));

        assertThat(environment.getProperty("imported.limit")).isEqualTo("7");
    }

    @Test
    void aStoreThatIsNotInMemoryIsRefusedWithTheCure() {
        assertThatThrownBy(() -> stores.set("other", "limit", "7"))
                .hasMessageContaining("inlay.components.other.type=configuration.in-memory");
    }
}
