package com.example.kafka;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.data.redis.autoconfigure.DataRedisReactiveAutoConfiguration;
import org.springframework.kafka.annotation.KafkaListener;

/** Consumes events from a Kafka topic. */
@SpringBootApplication(exclude = {DataRedisAutoConfiguration.class, DataRedisReactiveAutoConfiguration.class})
public class EventsApplication {

    private final List<String> received = new CopyOnWriteArrayList<>();

    @KafkaListener(id = "events", topics = "events")
    void receive(String event) {
        received.add(event);
    }

    public List<String> received() {
        return received;
    }
}
