package dev.inlay.spring.topic;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.pubsub.BlockingPublishClient;
import dev.inlay.pubsub.CloudEvent;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.PublishOptions;
import dev.inlay.pubsub.Topic;
import dev.inlay.spring.apps.ApplicationLauncher;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Endpoints get the events of their topics, beside ordinary methods and what the application lists at {@code /dapr/subscribe}. */
class TopicEndpointTests {

    private static final BlockingQueue<String> CALLS = new LinkedBlockingQueue<>();

    record Tea(String name, int amount) {}

    @SpringBootConfiguration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import({Controller.class, Listener.class})
    static class Application {}

    @RestController
    @RequestMapping("/teas")
    static class Controller {

        @PostMapping("/ordered")
        @Topic(name = "ordered")
        void ordered(@RequestBody Tea tea, @RequestHeader("ce-type") String type) {
            CALLS.add(tea + " " + type);
        }

        @PostMapping("/delivered")
        @Topic(name = "delivered")
        void delivered(@RequestBody CloudEvent<Tea> event) {
            CALLS.add(event.data() + " " + event.source() + " "
                    + event.extensions().get("topic"));
        }

        /** Responds with the name as the status. */
        @PostMapping("/tasted")
        @Topic(name = "tasted", deadLetterTopic = "plain")
        Map<String, String> tasted(
                @RequestBody Tea tea, @RequestHeader("ce-time") Instant time, @RequestHeader("ce-topic") String topic) {
            CALLS.add(topic + " " + time.isAfter(Instant.EPOCH));
            return Map.of("status", tea.name());
        }

        @PostMapping("/raw")
        @Topic(name = "raw", metadata = "rawPayload=true")
        void raw(@RequestBody Tea tea, @RequestHeader("country") String country) {
            CALLS.add(tea + " " + country);
        }

        @PostMapping("/entity")
        @Topic(name = "entity", metadata = "rawPayload=true")
        void entity(HttpEntity<Tea> request) {
            CALLS.add("entity " + request.getBody());
        }

        @PostMapping("/listed")
        void listed(@RequestBody Map<String, Object> event) {
            CALLS.add("listed " + event.get("data"));
        }
    }

    @RestController
    static class Listener {

        @GetMapping("/dapr/subscribe")
        List<Map<String, String>> subscriptions() {
            return List.of(Map.of("pubsubname", "pubsub", "topic", "listed", "route", "/teas/listed"));
        }

        @Topic(name = "plain")
        void plain(Tea tea) {
            CALLS.add("plain " + tea);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SERVLET", "REACTIVE"})
    void endpointsAndMethodsWorkSideBySide(WebApplicationType type, @TempDir Path folder) throws Exception {
        try (ApplicationLauncher launcher = new ApplicationLauncher(folder)) {
            ConfigurableApplicationContext context = launcher.start(
                    Application.class,
                    "shop",
                    type,
                    "--inlay.state.path=" + launcher.stateFile("shop"),
                    "--inlay.components.pubsub.type=pubsub.in-memory");
            BlockingPublishClient publish = context.getBean(PublishClient.class).blocking();
            Tea tea = new Tea("green", 2);

            publish.publish("pubsub", "ordered", tea);
            assertThat(nextCall()).isEqualTo("Tea[name=green, amount=2] com.dapr.event.sent");
            publish.publish("pubsub", "delivered", tea);
            assertThat(nextCall()).isEqualTo("Tea[name=green, amount=2] shop delivered");
            publish.publish(
                    "pubsub",
                    "raw",
                    tea,
                    PublishOptions.DEFAULT.withoutCloudEvent().withMetadata("country", "日本"));
            // A servlet container reads the bytes of a header as ISO-8859-1.
            String country = type == WebApplicationType.SERVLET ? new String("日本".getBytes(UTF_8), ISO_8859_1) : "日本";
            assertThat(nextCall()).isEqualTo("Tea[name=green, amount=2] " + country);
            publish.publish("pubsub", "entity", tea, PublishOptions.DEFAULT.withoutCloudEvent());
            assertThat(nextCall()).isEqualTo("entity Tea[name=green, amount=2]");
            publish.publish("pubsub", "listed", 1);
            assertThat(nextCall()).isEqualTo("listed 1");
            publish.publish("pubsub", "plain", tea);
            assertThat(nextCall()).isEqualTo("plain Tea[name=green, amount=2]");
            for (String status : List.of("DROP", "RETRY")) {
                publish.publish("pubsub", "tasted", new Tea(status, 1));
                assertThat(nextCall()).isEqualTo("tasted true");
                assertThat(nextCall()).isEqualTo("plain Tea[name=" + status + ", amount=1]");
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SERVLET", "REACTIVE"})
    void endpointsCanHaveABasePath(WebApplicationType type, @TempDir Path folder) throws Exception {
        try (ApplicationLauncher launcher = new ApplicationLauncher(folder)) {
            ConfigurableApplicationContext context = launcher.start(
                    Application.class,
                    "shop",
                    type,
                    "--inlay.state.path=" + launcher.stateFile("shop"),
                    "--inlay.components.pubsub.type=pubsub.in-memory",
                    "--server.servlet.context-path=/",
                    "--spring.mvc.servlet.path=/api",
                    "--spring.webflux.base-path=/reactive/");
            context.getBean(PublishClient.class).blocking().publish("pubsub", "ordered", new Tea("green", 2));
            assertThat(nextCall()).isEqualTo("Tea[name=green, amount=2] com.dapr.event.sent");
        }
    }

    private static String nextCall() throws InterruptedException {
        return String.valueOf(CALLS.poll(20, TimeUnit.SECONDS));
    }
}
