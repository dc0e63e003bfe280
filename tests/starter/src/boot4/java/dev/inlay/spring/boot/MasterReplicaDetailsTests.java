package dev.inlay.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.redis.internal.RedisAddress;
import dev.inlay.component.redis.internal.RedisConnectionSettings;
import dev.inlay.spring.internal.boot.InlayRedisConnectionDetailsAutoConfiguration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.data.redis.autoconfigure.DataRedisConnectionDetails;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class MasterReplicaDetailsTests {

    @Test
    void connectionDetailsCanNameAMasterAndItsReplicas() {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(InlayRedisConnectionDetailsAutoConfiguration.class))
                .withBean(DataRedisConnectionDetails.class, () -> new DataRedisConnectionDetails() {
                    @Override
                    public MasterReplica getMasterReplica() {
                        return () -> List.of(new Node("one", 6379), new Node("two", 6380));
                    }
                })
                .run(context -> assertThat(
                                context.getBean(RedisConnectionSettings.class).topology())
                        .isEqualTo(new RedisConnectionSettings.MasterReplica(
                                List.of(new RedisAddress("one", 6379), new RedisAddress("two", 6380)))));
    }
}
