package dev.inlay.test.shop;

import dev.inlay.test.InlayTest;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** Tests that share the application of this package. It starts on a Monday. */
@Retention(RetentionPolicy.RUNTIME)
@InlayTest(
        startTime = "2030-01-07T08:00:00Z",
        properties = {
            // Some actors wait for ten minutes of retries.
            "inlay.actors.call-timeout=0",
            "spring.main.web-application-type=none",
            "inlay.resources-paths=src/test/resources/virtual-time-policies.yaml",
            "spring.config.import=inlay:configuration:imported?prefix=imported.",
            "inlay.components.settings.type=configuration.in-memory",
            "inlay.components.settings.metadata.items=limit=5",
            "inlay.components.patient.type=state.in-memory",
            "inlay.components.stubborn.type=state.in-memory",
            "inlay.components.keys.type=crypto.in-memory",
            "inlay.components.guarded.type=state.in-memory",
            "inlay.components.retrying.type=pubsub.in-memory"
        })
@interface ShopTest {}
