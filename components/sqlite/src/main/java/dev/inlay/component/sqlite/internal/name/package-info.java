/**
 * Name resolution by a SQLite table that all instances on a machine share.
 */
@NullMarked
package dev.inlay.component.sqlite.internal.name;

import org.jspecify.annotations.NullMarked;
