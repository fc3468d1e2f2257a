// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.security;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.fixtures.TestFiles;
import org.apache.zeppelin.clustering.metadata.Await;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.PKCS8Generator;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.openssl.jcajce.JceOpenSSLPKCS8EncryptorBuilder;
import org.bouncycastle.operator.OutputEncryptor;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemReader;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.experimental.categories.Category;
import org.junit.rules.TemporaryFolder;

public class ClusterTlsTest {

  private static final String SECRET = "0123456789abcdefghij";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private TestAuthority authority;
  private X509Certificate certificateOfOne;

  @Before
  public void make() throws Exception {
    authority = new TestAuthority(folder.newFolder("ours").toPath());
    certificateOfOne = authority.certify("one", "localhost");
  }

  private static X509Certificate shown(ClusterTls tls) {
    String alias = tls.keys().chooseServerAlias("EC", null, null);
    alias = alias == null ? tls.keys().chooseServerAlias("RSA", null, null) : alias;
    return tls.keys().getCertificateChain(alias)[0];
  }

  private Path secret(String name, String text) throws IOException {
    return TestFiles.writePrivate(folder.getRoot().toPath().resolve(name), text + "\n");
  }

  private ClusterTls bySecret(String name, String text, String cluster, String host)
      throws IOException {
    return TestAuthority.bySecret(folder.newFile(name).toPath(), text, cluster, host);
  }

  private static boolean trusts(ClusterTls one, ClusterTls other) {
    try {
      one.trust().checkServerTrusted(new X509Certificate[] {shown(other)}, "UNKNOWN");
      one.trust().checkClientTrusted(new X509Certificate[] {shown(other)}, "UNKNOWN");
      return true;
    } catch (CertificateException e) {
      return false;
    }
  }

  @Test
  public void thereIsNoTlsWithoutSettings() {
    assertEquals(Optional.empty(), ClusterTls.open(SecuritySettings.none()));
  }

  private void move(String from, String to) throws IOException {
    Files.move(authority.file(from), authority.file(to), StandardCopyOption.REPLACE_EXISTING);
  }

  @Test
  public void validFilesAreLoadedAfterBrokenOnes() throws Exception {
    try (ClusterTls tls = authority.open("one")) {
      tls.start();
      X509Certificate first = shown(tls);
      Files.writeString(authority.file("one"), "nothing");
      X509Certificate next = authority.certify("next", "localhost");
      move("next-key", "one-key");
      move("next", "one");
      Await.until("the new certificate is in use", () -> shown(tls).equals(next));
      assertFalse(first.equals(shown(tls)));
    }
  }

  private static String refusal(SecuritySettings settings) {
    return assertThrows(IllegalStateException.class, () -> ClusterTls.open(settings)).getMessage();
  }

  @Test
  public void filesThatCannotBeUsedAreNamed() throws Exception {
    authority.certify("two", "localhost");
    Path ca = authority.file("authority");
    String missing = refusal(pemFiles("none", authority.file("one-key"), ca));
    assertTrue(missing, missing.contains("none.pem"));
    String mixed = refusal(pemFiles("two", authority.file("one-key"), ca));
    assertTrue(mixed, mixed.contains("one-key.pem is not the key of the certificate in"));
    Files.setPosixFilePermissions(
        authority.file("one-key"), PosixFilePermissions.fromString("rw-r--r--"));
    String open = refusal(authority.settings("one"));
    assertTrue(open, open.contains("chmod 600"));
  }

  @Test
  public void errorsDoNotContainTheKey() throws Exception {
    Path key = secret("key", "-----BEGIN PRIVATE KEY-----\nc2VjcmV0\n-----END PRIVATE KEY-----");
    String refusal = refusal(pemFiles("one", key, authority.file("authority")));
    assertTrue(refusal, refusal.contains("has no readable private key"));
    assertFalse(refusal, refusal.contains("c2VjcmV0"));
  }

  @Test
  public void encryptedKeysAndOlderKeyFormatsAreSupported() throws Exception {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
    generator.initialize(2048);
    KeyPair pair = generator.generateKeyPair();
    authority.certify("rsa", pair, "localhost");
    Path password = secret("password", "changeit");
    Path older = secret("older", TestAuthority.pem(pair.getPrivate()));
    Path encrypted = secret("encrypted", TestAuthority.pem(encrypt(pair.getPrivate())));
    for (Path key : List.of(older, encrypted)) {
      try (ClusterTls tls = ClusterTls.open(rsa(key, Optional.of(password))).get();
          ClusterTls one = authority.open("one")) {
        assertTrue(trusts(one, tls));
        String alias = tls.keys().chooseServerAlias("RSA", null, null);
        assertEquals(pair.getPrivate(), tls.keys().getPrivateKey(alias));
      }
    }
    String without = refusal(rsa(encrypted, Optional.empty()));
    assertTrue(without, without.contains("is encrypted: write its password to a file"));
    Files.writeString(password, "another");
    String wrong = refusal(rsa(encrypted, Optional.of(password)));
    assertTrue(wrong, wrong.contains("or the password is wrong"));
  }

  private SecuritySettings rsa(Path key, Optional<Path> password) {
    return SecuritySettings.pem(
        authority.file("rsa"), key, authority.file("authority"), password, 50);
  }

  /** Encrypts like openssl since version 1.1. */
  private static PemObject encrypt(PrivateKey key) throws Exception {
    OutputEncryptor encryptor =
        new JceOpenSSLPKCS8EncryptorBuilder(PKCS8Generator.AES_256_CBC)
            .setPRF(PKCS8Generator.PRF_HMACSHA256)
            .setPassword("changeit".toCharArray())
            .setProvider(new BouncyCastleProvider())
            .build();
    return new JcaPKCS8Generator(key, encryptor).generate();
  }

  @Test
  public void aCertificateThatOthersWouldRejectIsRefusedAtTheStart() throws Exception {
    authority.certify("named", "host1", "*.example.com");
    ClusterTls.open(authority.settings("named").on("host1")).get().close();
    ClusterTls.open(authority.settings("named").on("a.example.com")).get().close();
    String another = refusal(authority.settings("named").on("host2"));
    assertTrue(another, another.contains("is for [*.example.com, host1]"));
    assertTrue(another, another.contains("has this server as host2"));
    authority.certifyExpired("late", "host1");
    String late = refusal(authority.settings("late").on("host1"));
    assertTrue(late, late.contains("but not now: renew it"));
  }

  @Test
  public void keyStoresAreSupported() throws Exception {
    Path password = secret("password", "changeit");
    Path keys = folder.getRoot().toPath().resolve("keys.p12");
    Path trusted = folder.getRoot().toPath().resolve("trusted.p12");
    char[] secret = "changeit".toCharArray();
    KeyStore own = empty();
    own.setKeyEntry(
        "one",
        KeyFactory.getInstance("EC")
            .generatePrivate(new PKCS8EncodedKeySpec(content(authority.file("one-key")))),
        secret,
        new Certificate[] {certificateOfOne});
    store(own, keys, secret);
    KeyStore others = empty();
    others.setCertificateEntry("authority", authority.certificate());
    store(others, trusted, secret);
    try (ClusterTls tls =
            ClusterTls.open(SecuritySettings.keyStores(keys, trusted, password, 50)).get();
        ClusterTls pem = authority.open("one")) {
      assertEquals(shown(pem), shown(tls));
      assertTrue(trusts(tls, pem));
    }
    Files.writeString(password, "another");
    String refusal = refusal(SecuritySettings.keyStores(keys, trusted, password, 50));
    assertTrue(refusal, refusal.contains("cannot be opened with the password in"));
    assertFalse(refusal, refusal.contains("another"));
  }

  private static KeyStore empty() throws Exception {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    return store;
  }

  private static void store(KeyStore store, Path file, char[] password) throws Exception {
    try (OutputStream out = Files.newOutputStream(file)) {
      store.store(out, password);
    }
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
  }

  private static byte[] content(Path file) throws IOException {
    try (PemReader reader = new PemReader(Files.newBufferedReader(file))) {
      return reader.readPemObject().getContent();
    }
  }

  @Category(Slow.class)
  @Test
  public void onlyServersWithTheSameSecretTrustEachOther() throws Exception {
    try (ClusterTls a = bySecret("a", SECRET, "zeppelin", "host1");
        ClusterTls b = bySecret("b", SECRET, "zeppelin", "10.0.0.2");
        ClusterTls wrong = bySecret("c", SECRET + "!", "zeppelin", "host1");
        ClusterTls other = bySecret("d", SECRET, "other", "host1");
        ClusterTls certified = authority.open("one")) {
      assertTrue(trusts(a, b));
      assertTrue(trusts(b, a));
      assertEquals(Set.of("host1"), PeerNames.of(shown(a)));
      assertEquals(Set.of("10.0.0.2"), PeerNames.of(shown(b)));
      for (ClusterTls stranger : new ClusterTls[] {wrong, other, certified}) {
        assertFalse(trusts(a, stranger));
        assertFalse(trusts(stranger, a));
      }
    }
  }

  /** With another count, servers would not trust those of the last release. */
  @Category(Slow.class)
  @Test
  public void theKeyOfASecretTakesAllItsIterations() throws Exception {
    SecuritySettings settings = SecuritySettings.secret(secret("secret", SECRET), "c", "host1", 50);
    Credentials released = new SecretAuthority(SECRET.toCharArray(), "c", 310_000).certify("host2");
    accept(settings.source().orElseThrow().load(), released);
  }

  @Test
  public void aShortSecretIsRefused() throws Exception {
    String refusal =
        refusal(SecuritySettings.secret(secret("short", "swordfish"), "zeppelin", "host1", 50));
    assertTrue(refusal, refusal.contains("openssl rand -base64 32"));
    assertFalse(refusal, refusal.contains("swordfish"));
  }

  @Test
  public void pemFilesAreReadAsWindowsSavesThem() throws Exception {
    String both = Files.readString(authority.file("authority")) + otherAuthority();
    Path key = secret("key", "");
    Path trusted = secret("both", "");
    for (Charset charset : List.of(UTF_8, UTF_16LE, UTF_16BE)) {
      UnaryOperator<String> saved = text -> "\ufeff" + text.strip().replace("\n", "\r\n");
      Files.writeString(key, saved.apply(Files.readString(authority.file("one-key"))), charset);
      Files.writeString(trusted, saved.apply(both), charset);
      try (ClusterTls tls = ClusterTls.open(pemFiles("one", key, trusted)).get()) {
        assertEquals(2, tls.trust().getAcceptedIssuers().length);
      }
    }
  }

  @Test
  public void aPastedPemFileIsReadWholeOrRefused() throws Exception {
    String ours = Files.readString(authority.file("authority"));
    String second = otherAuthority();
    String third = otherAuthority();
    String key = Files.readString(authority.file("one-key"));
    for (UnaryOperator<String> pasted :
        List.<UnaryOperator<String>>of(
            text -> "\ufeff" + text,
            text -> text.replaceAll("(?m)^", "    "),
            text -> text.replace("\n", " \n"),
            text -> text.replace("\n", " "),
            String::strip)) {
      Path all = secret("all", ours + pasted.apply(second) + third);
      hasAuthoritiesOrNames(pemFiles("one", authority.file("one-key"), all), 3, all);
      Path own = secret("key", pasted.apply(key));
      hasAuthoritiesOrNames(pemFiles("one", own, authority.file("authority")), 1, own);
    }
  }

  private static void hasAuthoritiesOrNames(SecuritySettings settings, int count, Path file) {
    try (ClusterTls tls = ClusterTls.open(settings).get()) {
      assertEquals(count, tls.trust().getAcceptedIssuers().length);
    } catch (IllegalStateException e) {
      assertTrue(e.getMessage(), e.getMessage().contains(file.toString()));
      assertTrue(e.getMessage(), e.getMessage().contains("indented"));
    }
  }

  private String otherAuthority() throws Exception {
    return Files.readString(new TestAuthority(folder.newFolder().toPath()).file("authority"));
  }

  @Test
  public void aKeyOfAnotherTypeOrSizeIsNamed() throws Exception {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
    generator.initialize(2048);
    authority.certify("rsa", generator.generateKeyPair(), "localhost");
    generator.initialize(1024);
    Path shorter = secret("shorter", TestAuthority.pem(generator.generateKeyPair().getPrivate()));
    for (Path key : List.of(authority.file("one-key"), shorter)) {
      String refusal = refusal(rsa(key, Optional.empty()));
      assertTrue(refusal, refusal.contains(key + " is not the key of the certificate in"));
    }
  }

  @Test
  public void whatAnEditorHasAddedToASecretIsReported() throws Exception {
    for (String text :
        List.of(
            SECRET + "\r",
            SECRET + "\n" + SECRET,
            "\ufeff" + SECRET,
            "\u200b" + SECRET,
            '"' + SECRET + '"',
            SECRET + "\u00a0")) {
      assertEquals(
          text,
          !text.matches("\ufeff?[\\w\r\n]+"),
          SecuritySettings.secret(secret("secret", text), "c", "localhost", 50)
              .warning()
              .isPresent());
    }
  }

  @Test
  public void aSecretIsTheSameAfterWindowsHasSavedIt() throws Exception {
    String saved = "\ufeff" + SECRET + "\r\n" + SECRET;
    Credentials windows = credentials(saved);
    Credentials clean = credentials(SECRET + "\n" + SECRET);
    accept(windows, clean);
    accept(clean, windows);
    Credentials stranger = credentials("\ufeff" + SECRET);
    assertThrows(CertificateException.class, () -> accept(windows, stranger));
  }

  private Credentials credentials(String text) throws Exception {
    return new SecretSource(secret("secret", text), "c", "localhost", 1).load();
  }

  private static void accept(Credentials here, Credentials peer) throws CertificateException {
    X509Certificate[] chain =
        peer.keys().getCertificateChain(peer.keys().chooseServerAlias("EC", null, null));
    here.trust().checkServerTrusted(chain, "UNKNOWN");
    here.trust().checkClientTrusted(chain, "UNKNOWN");
  }

  private SecuritySettings pemFiles(String certificate, Path key, Path trusted) {
    return SecuritySettings.pem(authority.file(certificate), key, trusted, Optional.empty(), 50);
  }
}
