/** Finds other instances, and describes the calls between them, whether these take the network or the database. */
@NullMarked
package dev.inlay.internal.peer;

import org.jspecify.annotations.NullMarked;
