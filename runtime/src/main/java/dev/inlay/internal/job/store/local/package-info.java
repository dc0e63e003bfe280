/** The jobs of an instance that is alone: in memory, and written through to its state store. */
@NullMarked
package dev.inlay.internal.job.store.local;

import org.jspecify.annotations.NullMarked;
