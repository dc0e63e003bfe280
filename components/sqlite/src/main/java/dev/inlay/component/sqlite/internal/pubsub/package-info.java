/** Publish/subscribe between the processes of one machine, through a SQLite file. */
@NullMarked
package dev.inlay.component.sqlite.internal.pubsub;

import org.jspecify.annotations.NullMarked;
