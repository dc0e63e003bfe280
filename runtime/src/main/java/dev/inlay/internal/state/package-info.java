/** What clients and stores of state agree on. No API. */
@NullMarked
package dev.inlay.internal.state;

import org.jspecify.annotations.NullMarked;
