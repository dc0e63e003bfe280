/** Locks in memory. */
@NullMarked
package dev.inlay.component.local.internal.lock;

import org.jspecify.annotations.NullMarked;
