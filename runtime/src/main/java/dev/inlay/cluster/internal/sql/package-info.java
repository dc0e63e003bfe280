/** The members, keys and jobs of a cluster in the tables of a database server. Not API. */
@NullMarked
package dev.inlay.cluster.internal.sql;

import org.jspecify.annotations.NullMarked;
