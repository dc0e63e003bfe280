package dev.inlay.spring.binding;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.binding.Binding;
import dev.inlay.binding.BindingEvent;
import dev.inlay.binding.InputBinding;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import dev.inlay.spring.internal.method.InvalidBeanMethodException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Which bindings an application with the starter reads. */
class BindingApplicationTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);

    @TempDir
    Path folder;

    @SpringBootConfiguration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import(Queues.class)
    static class Application {}

    /** The type {@code bindings.queue}. */
    static class Queues implements ComponentFactory {

        final Map<String, InputBinding.Handler> read = new ConcurrentHashMap<>();

        @Override
        public String type() {
            return "bindings.queue";
        }

        @Override
        public List<MetadataField> fields() {
            return List.of();
        }

        @Override
        public Component create(ComponentContext context) {
            return (InputBinding) (stop, handler) -> {
                read.put(context.name(), handler);
                return stop;
            };
        }
    }

    @RestController
    @RequestMapping("/in")
    static class Endpoints {

        @PostMapping("/orders")
        String order(@RequestBody String body, @RequestHeader Map<String, String> headers) {
            return body + " " + headers.get("city") + " " + headers.containsValue("99");
        }

        @GetMapping("/reports")
        String report() {
            return "";
        }

        @PostMapping("/**")
        void any() {}
    }

    static class Listener {

        @Binding("${listened:files}")
        void received() {}
    }

    private ConfigurableApplicationContext start(WebApplicationType web, Class<?> beans, String... properties) {
        return new SpringApplicationBuilder(Application.class, beans)
                .web(web)
                .properties(properties)
                .run(
                        "--spring.application.name=orders",
                        "--server.port=0",
                        "--server.address=127.0.0.1",
                        "--HOME=" + folder);
    }

    @ParameterizedTest
    @EnumSource(names = {"REACTIVE", "SERVLET"})
    void onlyAControllerForExactlyItsRouteGetsTheEventsOfABinding(WebApplicationType web) {
        try (ConfigurableApplicationContext context = start(
                web,
                Endpoints.class,
                "inlay.isolated=false",
                "inlay.components.statestore.type=state.in-memory",
                "inlay.components.names.type=nameresolution.sqlite",
                "inlay.components.names.metadata.connectionString=" + folder.resolve("names.db"),
                "server.servlet.context-path=/shop",
                "spring.webflux.base-path=/shop",
                "inlay.components.orders.type=bindings.queue",
                "inlay.components.orders.metadata.route=/in/orders",
                "inlay.components.reports.type=bindings.queue",
                "inlay.components.reports.metadata.route=/in/reports",
                "inlay.components.other.type=bindings.queue",
                "inlay.components.other.metadata.route=/in/other",
                "inlay.components.other.metadata.direction=input")) {
            Map<String, InputBinding.Handler> read = context.getBean(Queues.class).read;
            Map<String, String> metadata = Map.of(
                    "city",
                    "Bern",
                    "note",
                    "a\r\nb: 99",
                    "größe",
                    "Łódź",
                    "name",
                    "Łódź",
                    "Content-Length",
                    "99",
                    "Host",
                    "99",
                    "Content-Type",
                    "99",
                    "dapr-api-token",
                    "99");

            assertThat(read).containsOnlyKeys("orders");
            assertThat(Objects.requireNonNull(read.get("orders"))
                            .handle(new BindingEvent("tea".getBytes(UTF_8), metadata))
                            .block(LIMIT))
                    .asString(UTF_8)
                    .isEqualTo("tea Bern false");
            // The controller requires a body, so no attempt could deliver this event.
            assertThat(Objects.requireNonNull(read.get("orders"))
                            .handle(new BindingEvent(new byte[0], Map.of()))
                            .block(LIMIT))
                    .isNull();
        }
    }

    @Test
    void aMethodForAnUnknownBindingStopsTheStart() {
        assertThatThrownBy(() -> start(
                        WebApplicationType.NONE,
                        Listener.class,
                        "listened=odrers",
                        "inlay.components.orders.type=bindings.queue"))
                .isInstanceOf(InvalidBeanMethodException.class)
                .hasMessageContainingAll("Listener.received", "no such component as 'odrers'", "orders");
    }

    @Test
    void aMethodForAnOutputBindingStopsTheStart() {
        assertThatThrownBy(() -> start(
                        WebApplicationType.NONE,
                        Listener.class,
                        "inlay.components.files.type=bindings.localstorage",
                        "inlay.components.files.metadata.rootPath=" + folder))
                .isInstanceOf(InvalidBeanMethodException.class)
                .hasMessageContaining("bindings.localstorage is an output binding");
    }
}
