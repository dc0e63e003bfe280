/** An application that saves state in its database transactions. */
@NullMarked
package com.example.ledger;

import org.jspecify.annotations.NullMarked;
