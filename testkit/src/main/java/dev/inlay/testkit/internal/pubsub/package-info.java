/** The compatibility kit for message brokers. */
@NullMarked
package dev.inlay.testkit.internal.pubsub;

import org.jspecify.annotations.NullMarked;
