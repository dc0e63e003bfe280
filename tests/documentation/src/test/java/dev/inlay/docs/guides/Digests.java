package dev.inlay.docs.guides;

import dev.inlay.job.Durable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
class Digests {

    private static final Logger log = LoggerFactory.getLogger(Digests.class);

    @Durable
    @Scheduled(cron = "0 30 8 * * MON-FRI", zone = "Europe/Berlin")
    void send() {
        log.info("Sending the digest");
    }
}
