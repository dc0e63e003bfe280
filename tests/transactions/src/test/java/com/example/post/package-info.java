/** An application that uses every client in transactions, on PostgreSQL, MariaDB and MySQL. */
@NullMarked
package com.example.post;

import org.jspecify.annotations.NullMarked;
