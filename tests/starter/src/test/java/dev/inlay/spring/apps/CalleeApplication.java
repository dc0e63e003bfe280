package dev.inlay.spring.apps;

import dev.inlay.InlayRuntime;
import java.util.Map;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.http.client.ReactorResourceFactory;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;
import reactor.core.publisher.Mono;

/** An application that other applications call. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
public class CalleeApplication {

    @Bean
    SpanLog spans() {
        return new SpanLog();
    }

    /** Not the global resources, because closing one application would stop the event loops of the others. */
    @Bean
    ReactorResourceFactory reactorResources() {
        ReactorResourceFactory resources = new ReactorResourceFactory();
        resources.setUseGlobalResources(false);
        return resources;
    }

    @Bean
    ReadinessLog readinessLog(InlayRuntime runtime) {
        return new ReadinessLog(runtime);
    }

    /** The response of {@code /slow}. */
    @Bean
    PendingResponse pendingResponse() {
        return new PendingResponse();
    }

    @RestController
    static class Controller {

        private final PendingResponse pendingResponse;

        Controller(PendingResponse pendingResponse) {
            this.pendingResponse = pendingResponse;
        }

        @GetMapping("/slow")
        Mono<String> slow() {
            return pendingResponse.request();
        }

        @PostMapping("/echo")
        String echo(@RequestBody String text) {
            return "echo of " + text;
        }

        @PostMapping("/json")
        Map<String, Object> json(@RequestBody Map<String, Object> value) {
            return value;
        }

        @PostMapping("/job/returns-404")
        ResponseEntity<String> returnNotFound() {
            return ResponseEntity.status(HttpStatus.NOT_FOUND).body("no such order");
        }

        @PostMapping("/job/throws-404")
        void throwNotFound() {
            throw new ResponseStatusException(HttpStatus.NOT_FOUND);
        }

        @GetMapping("/traceparent")
        String traceparent(@RequestHeader String traceparent) {
            return traceparent;
        }
    }
}
