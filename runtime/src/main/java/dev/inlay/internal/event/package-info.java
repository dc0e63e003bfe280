/** How the data and the attributes of events are written in messages. No API. */
@NullMarked
package dev.inlay.internal.event;

import org.jspecify.annotations.NullMarked;
