/**
 * State in the memory of the process, {@code state.in-memory}.
 */
@NullMarked
package dev.inlay.component.local.internal.state;

import org.jspecify.annotations.NullMarked;
