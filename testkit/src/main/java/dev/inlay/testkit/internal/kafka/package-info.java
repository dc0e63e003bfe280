/** Kafka's own broker for tests, without Docker. */
@NullMarked
package dev.inlay.testkit.internal.kafka;

import org.jspecify.annotations.NullMarked;
