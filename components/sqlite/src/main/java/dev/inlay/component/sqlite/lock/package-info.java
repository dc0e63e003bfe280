/** Locks in an SQLite file. */
@NullMarked
package dev.inlay.component.sqlite.lock;

import org.jspecify.annotations.NullMarked;
