package dev.inlay.component.postgres.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.ComponentFactorySource;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;

class ShortTypeNameTests {

    @Test
    void daprs_other_name_of_the_store_is_known() {
        assertThat(ServiceLoader.load(ComponentFactorySource.class))
                .singleElement()
                .satisfies(source -> {
                    assertThat(source.find("state.postgres")).isInstanceOf(PostgresStateStoreFactory.class);
                    assertThat(source.find("configuration.postgres"))
                            .isInstanceOf(PostgresConfigurationStoreFactory.class);
                    assertThat(source.find("state.mysql")).isNull();
                });
    }
}
