package io.github.raftns.rpc.tls;

import static io.github.raftns.rpc.tls.Der.INTEGER;
import static io.github.raftns.rpc.tls.Der.OCTET_STRING;
import static io.github.raftns.rpc.tls.Der.SEQUENCE;
import static io.github.raftns.rpc.tls.Der.der;
import static io.github.raftns.rpc.tls.Der.identifier;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.interfaces.ECPublicKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Reads a private key in the forms that openssl and cert-manager write: PKCS#8, PKCS#1 and SEC 1, each with or without a
 * password.
 *
 * <p>The manual promises all these forms, and the Java client reads them too. Without Bouncy Castle, which the client
 * must not bring, the JDK and Netty read only PKCS#8. So two steps are written by hand: wrapping the other forms as
 * PKCS#8, and deriving the key that decrypts them. The JDK parses and decrypts.
 */
final class PrivateKeys {
    private static final Pattern BLOCK = Pattern.compile("-----BEGIN (?<label>RSA |EC |ENCRYPTED |)PRIVATE KEY-----"
            + "(\\s*Proc-Type: 4,ENCRYPTED\\s*DEK-Info: (?<cipher>[-\\w]+),(?<iv>\\p{XDigit}{16,32}))?"
            + "(?<content>[^-]*)-----END ");

    private static final byte[] RSA_ENCRYPTION = identifier("2a864886f70d010101");
    private static final byte[] EC_PUBLIC_KEY = identifier("2a8648ce3d0201");
    private static final int NULL = 0x05;

    private static final Map<String, Integer> TRADITIONAL_KEY_BYTES =
            Map.of("AES-128-CBC", 16, "AES-192-CBC", 24, "AES-256-CBC", 32, "DES-EDE3-CBC", 24);
    private static final int TRADITIONAL_SALT_BYTES = 8;

    private PrivateKeys() {}

    /** @param certified the public key of its certificate, which tells the algorithm and the curve */
    static PrivateKey read(TlsFiles files, ByteBuffer pem, PublicKey certified) throws TlsFault {
        Matcher block = BLOCK.matcher(StandardCharsets.ISO_8859_1.decode(pem.duplicate()));
        if (!block.find()) {
            throw new TlsFault(files.key() + ": holds no private key; expected PKCS#8, PKCS#1 or SEC 1 in PEM");
        }
        boolean encrypted = block.group("label").equals("ENCRYPTED ") || block.group("cipher") != null;
        try {
            return KeyFactory.getInstance(certified.getAlgorithm())
                    .generatePrivate(pkcs8(block, files.keyPassword().orElse(""), certified));
        } catch (GeneralSecurityException | IOException | IllegalArgumentException wrong) {
            String cause = " (" + TlsFault.deepestReason(wrong) + "); ";
            throw new TlsFault(
                    files.key() + ": holds no private key that can be read "
                            + (encrypted
                                    ? "with the given password" + cause
                                            + "check the password, or decrypt the key with \"openssl pkey\""
                                    : "as " + certified.getAlgorithm() + cause
                                            + "does the key belong to the certificate?"),
                    wrong);
        }
    }

    private static PKCS8EncodedKeySpec pkcs8(Matcher block, String password, PublicKey certified)
            throws GeneralSecurityException, IOException {
        byte[] content = Base64.getMimeDecoder().decode(block.group("content"));
        if (block.group("cipher") != null) {
            content = decryptTraditional(
                    content, block.group("cipher"), HexFormat.of().parseHex(block.group("iv")), password);
        }
        return switch (block.group("label")) {
            case "" -> new PKCS8EncodedKeySpec(content);
            case "ENCRYPTED " -> decrypt(new EncryptedPrivateKeyInfo(content), password);
            default ->
                new PKCS8EncodedKeySpec(
                        der(SEQUENCE, der(INTEGER, new byte[] {0}), algorithm(certified), der(OCTET_STRING, content)));
        };
    }

    /** Returns the AlgorithmIdentifier that PKCS#8 puts before a key of SEC 1 or PKCS#1. */
    private static byte[] algorithm(PublicKey certified) throws GeneralSecurityException, IOException {
        if (!(certified instanceof ECPublicKey)) {
            return der(SEQUENCE, RSA_ENCRYPTION, der(NULL));
        }
        AlgorithmParameters curve = AlgorithmParameters.getInstance("EC");
        curve.init(certified.getParams());
        return der(SEQUENCE, EC_PUBLIC_KEY, curve.getEncoded());
    }

    private static PKCS8EncodedKeySpec decrypt(EncryptedPrivateKeyInfo info, String password)
            throws GeneralSecurityException {
        return info.getKeySpec(
                SecretKeyFactory.getInstance(info.getAlgName()).generateSecret(new PBEKeySpec(password.toCharArray())));
    }

    /** Derives the key as OpenSSL's {@code EVP_BytesToKey} does for PEM files. */
    private static byte[] decryptTraditional(byte[] content, String name, byte[] iv, String password)
            throws GeneralSecurityException {
        Integer keyBytes = TRADITIONAL_KEY_BYTES.get(name);
        if (keyBytes == null) {
            throw new NoSuchAlgorithmException("the cipher " + name + " is not supported");
        }
        MessageDigest md5 = MessageDigest.getInstance("MD5");
        ByteArrayOutputStream key = new ByteArrayOutputStream();
        byte[] digest = {};
        while (key.size() < keyBytes) {
            md5.update(digest);
            md5.update(password.getBytes(StandardCharsets.UTF_8));
            md5.update(iv, 0, TRADITIONAL_SALT_BYTES);
            digest = md5.digest();
            key.writeBytes(digest);
        }
        String algorithm = name.startsWith("AES") ? "AES" : "DESede";
        Cipher cipher = Cipher.getInstance(algorithm + "/CBC/PKCS5Padding");
        cipher.init(
                Cipher.DECRYPT_MODE,
                new SecretKeySpec(key.toByteArray(), 0, keyBytes, algorithm),
                new IvParameterSpec(iv));
        return cipher.doFinal(content);
    }
}
