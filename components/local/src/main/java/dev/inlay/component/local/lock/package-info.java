/** Locks in memory. */
@NullMarked
package dev.inlay.component.local.lock;

import org.jspecify.annotations.NullMarked;
