package com.example.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.ApplicationContext;
import org.springframework.web.client.RestClient;
import tools.jackson.databind.ObjectMapper;

@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT)
class ClientApplicationTests {

    @LocalServerPort
    private int port;

    @Autowired
    private RestClient client;

    @Autowired
    private ApplicationContext context;

    @Test
    void restClientUsesTheHttpClientOfTheJdk() {
        assertThat(client.get()
                        .uri("http://127.0.0.1:" + port + "/agent")
                        .retrieve()
                        .body(String.class))
                .startsWith("Java-http-client");
    }

    @Test
    void theStarterAddsNoBeansOfTypesThatSpringBootDefines() {
        for (Class<?> type : new Class<?>[] {ObjectMapper.class, Executor.class}) {
            assertThat((Map<?, ?>) context.getBeansOfType(type))
                    .as(type.getName())
                    .hasSize(1);
        }
    }
}
