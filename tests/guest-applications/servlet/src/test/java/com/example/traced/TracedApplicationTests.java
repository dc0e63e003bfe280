package com.example.traced;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.otel.bridge.OtelTracer;
import io.micrometer.tracing.propagation.Propagator;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.micrometer.tracing.test.autoconfigure.AutoConfigureTracing;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.http.MediaType;
import org.springframework.web.client.RestClient;

@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT)
@AutoConfigureTracing
class TracedApplicationTests {

    private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";

    @LocalServerPort
    private int port;

    @Autowired
    private Tracer tracer;

    @Autowired
    private Propagator propagator;

    @Test
    void continuesTheTraceOfTheCaller() {
        assertThat(tracer).isInstanceOf(OtelTracer.class);
        assertThat(propagator.fields()).contains("traceparent");

        assertThat(RestClient.create("http://localhost:" + port)
                        .get()
                        .uri("/trace")
                        .header("traceparent", "00-" + TRACE + "-00f067aa0ba902b7-01")
                        .accept(MediaType.TEXT_PLAIN)
                        .retrieve()
                        .body(String.class))
                .isEqualTo(TRACE);
    }
}
