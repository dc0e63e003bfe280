package dev.inlay.spring.job.elsewhere;

import dev.inlay.job.Durable;
import org.springframework.scheduling.annotation.Async;

/** A proxy of a subclass in another package cannot override its method. */
public class BaseInOtherPackage {

    @Durable
    @Async
    void inherited() {}
}
