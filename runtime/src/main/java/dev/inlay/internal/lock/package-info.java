/** Takes, renews and releases locks. */
@NullMarked
package dev.inlay.internal.lock;

import org.jspecify.annotations.NullMarked;
