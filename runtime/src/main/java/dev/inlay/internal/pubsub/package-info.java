/** Publishes events, and delivers them to subscribers. */
@NullMarked
package dev.inlay.internal.pubsub;

import org.jspecify.annotations.NullMarked;
