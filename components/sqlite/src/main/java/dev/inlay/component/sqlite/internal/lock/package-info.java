/** Locks in an SQLite file. */
@NullMarked
package dev.inlay.component.sqlite.internal.lock;

import org.jspecify.annotations.NullMarked;
