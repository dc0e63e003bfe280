package com.example.client;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.security.autoconfigure.actuate.web.servlet.ManagementWebSecurityAutoConfiguration;
import org.springframework.boot.security.autoconfigure.web.servlet.ServletWebSecurityAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/** Sends requests with {@link RestClient}. */
@SpringBootApplication(
        exclude = {
            DataSourceAutoConfiguration.class,
            ServletWebSecurityAutoConfiguration.class,
            ManagementWebSecurityAutoConfiguration.class
        })
public class ClientApplication {

    @Bean
    RestClient client(RestClient.Builder builder) {
        return builder.build();
    }

    @RestController
    static class UserAgentController {

        @GetMapping("/agent")
        String agent(@RequestHeader("user-agent") String agent) {
            return agent;
        }
    }
}
