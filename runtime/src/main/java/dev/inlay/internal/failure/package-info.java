/** Tells outages of backing services from other failures. No API. */
@NullMarked
package dev.inlay.internal.failure;

import org.jspecify.annotations.NullMarked;
