/** The members, keys and jobs of a cluster in the tables of a database server. */
@NullMarked
package dev.inlay.internal.cluster.sql;

import org.jspecify.annotations.NullMarked;
