/** An operator that runs a Deployment for each Shop. */
@NullMarked
package com.example.shop;

import org.jspecify.annotations.NullMarked;
