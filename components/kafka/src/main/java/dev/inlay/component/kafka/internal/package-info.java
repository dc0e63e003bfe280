/** Publish/subscribe on Apache Kafka. */
@NullMarked
package dev.inlay.component.kafka.internal;

import org.jspecify.annotations.NullMarked;
