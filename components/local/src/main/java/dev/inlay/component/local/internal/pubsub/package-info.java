/** Publish/subscribe within one process. */
@NullMarked
package dev.inlay.component.local.internal.pubsub;

import org.jspecify.annotations.NullMarked;
