package dev.inlay.docs.configuration;

import dev.inlay.spring.configuration.ConfigurationChangedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;

@Component
class OrderLimit {

    private final Environment environment;
    private volatile int limit;

    OrderLimit(Environment environment) {
        this.environment = environment;
        read();
    }

    @EventListener(ConfigurationChangedEvent.class)
    void read() {
        limit = environment.getProperty("shop.order-limit", Integer.class, 10);
    }

    boolean allows(int items) {
        return items <= limit;
    }
}
