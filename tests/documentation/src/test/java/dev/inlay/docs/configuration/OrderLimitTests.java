package dev.inlay.docs.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.test.InlayTest;
import dev.inlay.test.TestConfigurationStores;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

@InlayTest(
        properties = {
            "spring.config.import=inlay:configuration:configstore?prefix=shop.",
            "inlay.components.configstore.type=configuration.in-memory",
            "inlay.components.configstore.metadata.items=order-limit=5"
        })
class OrderLimitTests {

    @Test
    void theLimitFollowsTheStore(@Autowired OrderLimit limit, @Autowired TestConfigurationStores stores) {
        assertThat(limit.allows(6)).isFalse();

        stores.set("configstore", "order-limit", "6");

        assertThat(limit.allows(6)).isTrue();
    }
}
