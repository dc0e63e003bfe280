package com.example.traced;

import io.micrometer.tracing.Tracer;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.security.autoconfigure.actuate.web.servlet.ManagementWebSecurityAutoConfiguration;
import org.springframework.boot.security.autoconfigure.web.servlet.ServletWebSecurityAutoConfiguration;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Creates traces with OpenTelemetry. */
@SpringBootApplication(
        exclude = {
            DataSourceAutoConfiguration.class,
            ServletWebSecurityAutoConfiguration.class,
            ManagementWebSecurityAutoConfiguration.class
        })
public class TracedApplication {

    @RestController
    static class Traces {

        private final Tracer tracer;

        Traces(Tracer tracer) {
            this.tracer = tracer;
        }

        @GetMapping("/trace")
        String trace() {
            return tracer.currentSpan().context().traceId();
        }
    }
}
