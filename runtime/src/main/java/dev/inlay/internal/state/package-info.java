/** Reads and writes state stores, also in a transaction of the application. */
@NullMarked
package dev.inlay.internal.state;

import org.jspecify.annotations.NullMarked;
