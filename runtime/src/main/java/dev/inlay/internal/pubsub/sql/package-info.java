/** Publish/subscribe in the tables of a database server. */
@NullMarked
package dev.inlay.internal.pubsub.sql;

import org.jspecify.annotations.NullMarked;
