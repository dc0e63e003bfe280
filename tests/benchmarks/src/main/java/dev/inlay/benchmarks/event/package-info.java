/** Events from the publisher to the subscriber. */
@NullMarked
package dev.inlay.benchmarks.event;

import org.jspecify.annotations.NullMarked;
