/** Chooses the default stores, and refuses a start that would leave data behind. */
@NullMarked
package dev.inlay.spring.internal.store;

import org.jspecify.annotations.NullMarked;
