package dev.inlay.spring.internal.boot;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.gson.GsonAutoConfiguration;
import org.springframework.boot.autoconfigure.gson.GsonBuilderCustomizer;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class LazyGsonTests {

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withInitializer(new LazyGsonInitializer())
            .withConfiguration(AutoConfigurations.of(GsonAutoConfiguration.class));

    @Test
    void gsonIsCreatedOnFirstUse() {
        runner.run(context -> {
            assertThat(context.getBeanFactory().getSingletonNames()).doesNotContain("gson", "gsonBuilder");
            assertThat(context.getBean(Gson.class).toJson(1)).isEqualTo("1");
        });
    }

    @Test
    void aWrongPropertyOfGsonStopsTheStart() {
        runner.withPropertyValues("spring.gson.date-format=invalid")
                .run(context -> assertThat(context).hasFailed());
    }

    @Test
    void aWrongCustomizerOfGsonStopsTheStart() {
        runner.withBean(GsonBuilderCustomizer.class, () -> builder -> builder.setVersion(-1))
                .run(context -> assertThat(context).hasFailed());
    }
}
