package dev.inlay.docs.guides;

import dev.inlay.secret.BlockingSecretClient;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.client.RestClient;

@Configuration
class PaymentConfiguration {

    @Bean
    RestClient payments(RestClient.Builder builder, BlockingSecretClient secrets) {
        String key = secrets.get("vault", "payment-key").get("payment-key");
        return builder.baseUrl("https://payments.example")
                .defaultHeader("api-key", key)
                .build();
    }
}
