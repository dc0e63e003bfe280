/** Locks in the table of a database server. Not API. */
@NullMarked
package dev.inlay.lock.internal;

import org.jspecify.annotations.NullMarked;
