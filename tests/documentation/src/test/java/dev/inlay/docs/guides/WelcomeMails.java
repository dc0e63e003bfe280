package dev.inlay.docs.guides;

import dev.inlay.job.Durable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Service;

@Service
class WelcomeMails {

    private static final Logger log = LoggerFactory.getLogger(WelcomeMails.class);

    @Durable(rate = "10/s", noRetryFor = IllegalArgumentException.class)
    public void send(long userId) {
        log.info("Welcoming user {}", userId);
    }
}
