package dev.inlay.spring.background;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.pubsub.Topic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

@Tag("slow")
class ApiVersionTests {

    @SpringBootConfiguration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @RestController
    static class Shop {

        @Topic(name = "orders")
        @PostMapping("/orders")
        void placed(@RequestBody String order) {}
    }

    @ParameterizedTest
    @CsvSource({"SERVLET, mvc", "REACTIVE, webflux"})
    void an_endpoint_whose_events_would_lack_a_version_fails_the_start(WebApplicationType type, String framework) {
        SpringApplicationBuilder shop = new SpringApplicationBuilder(Shop.class)
                .web(type)
                .properties(
                        "server.port=0",
                        "inlay.isolated=true",
                        "spring." + framework + ".apiversion.use.header=Version");

        assertThatThrownBy(() -> shop.run().close()).hasStackTraceContaining("API versioning requires a version");
    }
}
