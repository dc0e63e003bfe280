package dev.inlay.spring.outbox;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** Starts applications that publish to the same {@link TestBroker}, and stops them. */
public final class Applications implements AutoCloseable {

    /** Of both generations of Spring Boot; it ignores names that do not exist. */
    public static final String WITHOUT_R2DBC = "--spring.autoconfigure.exclude="
            + "org.springframework.boot.autoconfigure.r2dbc.R2dbcAutoConfiguration,"
            + "org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration";

    public final TestBroker broker = new TestBroker();
    private final List<ConfigurableApplicationContext> started = new ArrayList<>();

    public ConfigurableApplicationContext startJpa(String... properties) {
        return start(JpaShop.class, Stream.concat(Stream.of(WITHOUT_R2DBC), Stream.of(properties)));
    }

    public ConfigurableApplicationContext start(Class<?> application, Stream<String> properties) {
        Stream<String> common = Stream.of(
                "--spring.application.name=shop",
                "--spring.main.banner-mode=off",
                "--inlay.isolated=true",
                "--inlay.components.pubsub.type=pubsub.test");
        ConfigurableApplicationContext context = new SpringApplicationBuilder(application)
                .web(WebApplicationType.NONE)
                .initializers(starting -> starting.getBeanFactory().registerSingleton("testBroker", broker))
                .run(Stream.concat(common, properties).toArray(String[]::new));
        started.add(context);
        return context;
    }

    @Override
    public void close() {
        started.forEach(ConfigurableApplicationContext::close);
    }
}
