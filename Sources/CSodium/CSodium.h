// libsodium's one-shot functions for SHA-256 (FIPS 180-4), Ed25519 (RFC 8032), HMAC (RFC 2104)
// and key derivation.

#pragma once

#include <sodium/core.h>
#include <sodium/crypto_auth.h>
#include <sodium/crypto_hash_sha256.h>
#include <sodium/crypto_kdf.h>
#include <sodium/crypto_sign_ed25519.h>
