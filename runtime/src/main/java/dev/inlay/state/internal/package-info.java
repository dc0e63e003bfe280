/** How a state store takes part in a database transaction of the application. */
@NullMarked
package dev.inlay.state.internal;

import org.jspecify.annotations.NullMarked;
