/** What the components in SQLite share. */
@NullMarked
package dev.inlay.component.sqlite.internal;

import org.jspecify.annotations.NullMarked;
