"""Secrets in their usual forms are masked, harmless text stays, and no input is slow."""

import json
import shlex
import time

import pytest
from hypothesis import given
from hypothesis import strategies as st

from quorate.model.redaction import printable, redact, sanitize, sanitize_data

SECRETS = r"""
postgres://shop:MARK@db:5432/shop
redis://:MARK@cache:6379/0
amqp://shop:p@ss/MARK#1@bus/
mongodb+srv://shop:MARK@db.example.com/?retryWrites=true
cannot reach postgres://shop:MARK...
panic: failed to open shop:MARK@tcp(db:3306)/shop: invalid connection
dial shop:MARK@db:5432/shop
jdbc:oracle:thin:shop/MARK@db:1521/x
jdbc:postgresql://db/shop?user=shop&password=MARK&ssl=true
Server=db;User Id=sa;Pwd=MARK;Database=shop
host=db password='two MARK words' dbname=shop
password=a;MARK
PlainLoginModule required user_admin="MARK" user_app="MARK";
password=it'sMARK
password: MARK for user shop
Password = MARK
spring.datasource.password=MARK
-Ddb.password=MARK -Xmx1g
DB_PASS=MARK
PGPASSWORD=MARK psql
MYSQL_PWD=MARK
dbPass: MARK
pass=MARK
AWS_SECRET_ACCESS_KEY=MARK
aws_secret_access_key = MARK
STRIPE_KEY=MARK
SECRET_KEY_BASE=MARK
client_secret=MARK
token: MARK
REDISCLI_AUTH=MARK
AccountName=a;AccountKey=MARK==;EndpointSuffix=core.windows.net
https://a.blob.core.windows.net/c?sv=1&sig=MARK
https://s3.amazonaws.com/b?X-Amz-Signature=MARK
{"user": "shop", "password": "a \" MARK"}
{"msg":"config {\"apiKey\":\"MARK\"}"}
{'password': 'MARK'}
{:password=>"MARK"}
{"auths":{"r":{"auth":"MARK"}}}
{User:shop Password:MARK Host:db}
{"password": "cut off MARK
{"name":"DB_PASSWORD","value":"MARK"}
{name: API_TOKEN, value: MARK}
EnvVar{Name:DB_PASSWORD,Value:MARK,ValueFrom:nil,}
<password>MARK</password>
Authorization: Bearer MARK
"Authorization": "Basic MARK"
map[Authorization:[Bearer MARK]]
Authorization: MARK
sent bearer MARK
X-Api-Key: MARK
X-Vault-Token: MARK
Cookie: a=b; session=MARK
server --password MARK --port 1
server --db-password=MARK
["server", "--token", "MARK"]
args: [--password, MARK]
mysql -u root -pMARK shop
mysqladmin ping -p'MARK'
redis-cli -h cache -a MARK ping
redis-server --requirepass MARK
curl -u admin:MARK http://es:9200
etcdctl --user root:MARK get a
mongosh -u root -p MARK
docker login -u a -p MARK
>>> 'requirepass "MARK" extra'
masterauth MARK
sentinel auth-pass mymaster MARK
"AUTH" "MARK"
ACL SETUSER shop on >MARK ~*
ALTER USER shop WITH PASSWORD 'it''s MARK'
CREATE USER a IDENTIFIED BY 'MARK'
ALTER USER a IDENTIFIED WITH mysql_native_password BY "MARK"
SET PASSWORD FOR 'a'@'%' = 'MARK'
CHANGE MASTER TO MASTER_PASSWORD='MARK'
PlainLoginModule required username="a" password="MARK";
login as shop with password MARK failed
-----BEGIN RSA PRIVATE KEY-----\nMARK\n-----END RSA PRIVATE KEY-----
-----BEGIN PRIVATE KEY----- MARK
rejected eyJhbGciOiJIUzI1NiJ9.MARK.c2lnbmF0dXJl
ghp_0123456789abcdefMARK
https://hooks.slack.com/services/T00000000/B00000000/MARK
https://0123456789abcdefMARK@sentry.example.com/1
{"password": ["MARK"]}
PGPASSWORD_SUPERUSER=MARK
AUTH_SALT=MARK
["mysqladmin","ping","-pMARK"]
["redis-cli","-a","MARK","ping"]
['mongosh', '-p', 'MARK']
user default on >MARK ~* +@all
sqlcmd -S localhost -U sa -P MARK -Q x
rabbitmqctl add_user shop MARK
ldapsearch -D cn=a -w MARK
sqlplus sys/MARK@db
db:5432:*:postgres:MARK
https://api.telegram.org/bot123456:0123456789MARK/send
https://example.com/ping?key=MARK
<property name="password" value="MARK"/>
{"name":"REDISCLI_AUTH","value":"MARK"}
{"name":"Authorization","value":"Basic MARK"}
user app on ~* &* +@all >MARK >MARK
user app off >MARK
user app >MARK on
redis-server --user app on >MARK
["redis-server", "--user", "app", "on", ">MARK"]
tls-key-file-pass MARK
tls-client-key-file-pass "MARK"
<password replace="replace">MARK</password>
<password><![CDATA[a<MARK]]></password>
<password_sha256_hex>MARK</password_sha256_hex>
<secret_access_key>MARK</secret_access_key>
<name>javax.jdo.option.ConnectionPassword</name><value>MARK</value>
db.auth("admin","MARK")
db.changeUserPassword('shop', 'MARK')
[{rabbit,[{default_pass, <<"MARK">>}]}].
tcp-check send AUTH\ MARK\r\n
tcp-check send AUTH\ default\ MARK\r\n
tcp-check send "AUTH MARK\r\n"
stats auth admin:MARK
curl -ku admin:MARK https://es:9200
["curl", "-u", "admin:MARK"]
etcdctl user add root:MARK
mc alias set s3 http://minio:9000 admin MARK
mc admin user add s3 shop MARK
vault operator unseal -tls-skip-verify MARK
echo MARK | docker login -u a --password-stdin
printf '%s' "MARK" | helm registry login r --password-stdin
CREATE ROLE shop PASSWORD $$MARK$$;
PASSWORD_POSTGRES=MARK
repo1-azure-key=MARK
jetstream { store_dir: /data, key: "MARK" }
{"encrypt":"MARK"}
consul agent -encrypt=MARK
{"acl":{"tokens":{"initial_management":"MARK","agent":"MARK"}}}
tokens { agent = "MARK" }
""".strip().splitlines()

HARMLESS = r"""
FATAL: password authentication failed for user "shop"
Access denied for user 'shop'@'10.0.0.1' (using password: YES)
NOAUTH Authentication required. ERR AUTH <password> called without any password configured
invalid token: signature is invalid
failed to fetch oauth token: unexpected status: 401 Unauthorized
cannot get its credentials: aws-iam-authenticator failed
secret "db-login" not found
couldn't find key password in Secret shop/db
secretName: db-tls
secret: {secretName: db-tls}
existingSecret: db-login
secretKeyRef: {name: db, key: password}
automountServiceAccountToken: false
topologyKey: kubernetes.io/hostname
POSTGRES_PASSWORD_FILE=/run/secrets/db
StatefulSet/vault-token: problem
pass: another member took over
kubectl create secret generic db --from-literal=password=<value>
quorate claims restore-test sts/db --secret db-password
sh -c 'REDISCLI_AUTH="$REDIS_PASSWORD" redis-cli -a "$REDIS_PASSWORD" ping'
mysql -u root -p"${MYSQL_ROOT_PASSWORD:-$MARIADB_ROOT_PASSWORD}"
export REDISCLI_AUTH="$password"
the server keeps it as its password: give the user the new one
Can't locate revision identified by '1975ea83b712'
amqp://shop:$(RELAY_PASSWORD)@bus
smtp://USER:PASSWORD@HOST:587?from=quorate@example.com
docker login --password-stdin registry
https://registry:5000/shop@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
shop:1.2@sha256:0123456789abcdef
0@kafka-0:9093,1@kafka-1:9093
--member serviceAccount:shop@project.iam.gserviceaccount.com
http://[::1]:8080/healthz
kubectl patch sts db -p '{"volumes":[{"name":"tls","secret":{"secretName":"db-tls"}}]}'
kubectl patch statefulset/mongodb -n shop -p '{"spec":{"replicas":3}}'
kubectl patch service mysql -n shop -p '{"spec":{"clusterIP":"None"}}'
kubectl set image statefulset/auth auth=registry/auth:1.2 -n shop
kubectl label pod a example.com/auth=enabled
dial tcp auth:8080: connect: connection refused
auth: 0/3 ready
kubectl exec mongo-0 -- mkdir -p /data/db
wrong password for user shop: permission denied
password_encryption = scram-sha-256
PASSWORD_ENCRYPTION=md5
PASSWORD_FILE=/secrets/db
psql --user app >dump.sql
redis-cli acl setuser app on ">$PASSWORD" >/dev/null
<password from_env="PASSWORD"/><user>shop</user>
<password_file>/secrets/db</password_file>
<name>dfs.replication</name><value>3</value>
db.auth("admin", process.env.PASSWORD)
{default_user, <<"shop">>}
tcp-check send AUTH\ ${PASSWORD}\r\n
mc alias set s3 http://minio:9000 "$USER" "$PASSWORD"
mc alias set s3 http://minio:9000 && mc ls s3
run vault operator unseal against each member
echo "$TOKEN" | docker login --password-stdin
jdbc:sqlserver://db;encrypt=strict
failed to encrypt: aes256 is not supported
tolerations: [{key: dedicated}]
jetstream { key: $JS_KEY }
db-password expired
mongod --keyFile /keys/keyfile
""".strip().splitlines()


@pytest.mark.parametrize("form", SECRETS)
def test_secrets_are_masked(form: str) -> None:
    for secret in ("madeup-1", "Madeup_Value9"):
        masked = redact(form.replace("MARK", secret))
        assert "adeup" not in masked and "***" in masked and redact(masked) == masked


@pytest.mark.parametrize(
    "form",
    [
        "machine a login b password MARK",
        "A temporary password is generated for root@localhost: MARK",
        "Unseal Key 1: MARK",
        "HELLO 3 AUTH default MARK",
        "password: |\n  MARK",
        "password:\n  MARK",
        "password: |  # of root\n  MARK",
        'auth:\n  rootPassword:\n    "MARK"\n  user: root',
        "- token: >-\n    MARK\n\n    MARK\n  user: root",
        "- name: DB_PASSWORD\n  value:\n    MARK\n- name: DB_USER\n  value:\n    root",
        "- name: DB_PASSWORD\n  value: >-\n    MARK",
        "cannot decode !!str `MARK` as a !!int",
        "Command:\n  redis-server\n  --requirepass\n  MARK",
        "- redis-cli\n- -a\n- MARK",
        "- --user\n- app\n- on\n- >MARK",
        "port 6379\n  tls-key-file-pass MARK\nsave 60 1",
        "<password>\n  MARK\n</password>",
        "<name>fs.s3a.secret.key</name>\n  <value>MARK</value>",
    ],
)
def test_secrets_in_sentences_and_on_the_next_line(form: str) -> None:
    assert redact(form.replace("MARK", "madeup19")) == form.replace("MARK", "***")


@pytest.mark.parametrize("properties", ["!!str", "&shared", "!!str &shared", "!vault |\n "])
def test_a_secret_after_a_yaml_tag_or_anchor(properties: str) -> None:
    masked = redact(f"password: {properties} madeup19\nuser: root")
    assert masked.endswith("***\nuser: root") and redact(masked) == masked


@pytest.mark.parametrize(
    "text",
    [
        "password:\n  secretKeyRef:\n    name: db",
        "password:\nroot",
        "credentials:\n  - name: db",
        "token:\n  {{ .Values.token }}",
        "token:\n  has expired",
    ],
)
def test_other_lines_below_the_name_of_a_secret_stay(text: str) -> None:
    assert redact(text) == text


@pytest.mark.parametrize("text", HARMLESS)
def test_harmless_text_stays(text: str) -> None:
    assert sanitize(text) == text


def test_only_the_secret_is_masked() -> None:
    assert redact('"app" "hunter2"\n"admin" "hunter3"') == '"app" "***"\n"admin" "***"'
    assert (
        redact("postgres://a:b@db/shop?password=c&ssl=1 (token=d).")
        == "postgres://a:***@db/shop?password=***&ssl=1 (token=***)."
    )
    assert json.loads(redact(json.dumps({"password": 'a"b\\', "user": "shop"})))["user"] == "shop"


def test_keys_are_masked_whole_and_line_by_line() -> None:
    line = "MIIEvQIBADANBgkqhkiG9w0BAQEFAASC" + "madeUp01" * 4
    assert redact(line) == redact("AKIA" + "MADEUP01" * 2) == "***"
    assert "ab==" not in redact(f"-----BEGIN PRIVATE KEY-----\n{line}\nab==\n-----END PRIVATE KEY-----")


def test_control_characters() -> None:
    assert printable("a\x1b[31mb\x1b]0;title\x1b\\c\x9b2Jd\r\n\te") == "abcd\n\te"
    assert printable("\x00\x08\r\x1b\x85\u202e\u2066\u2028\udc80") == "\ufffd" * 9
    assert sanitize("pass\x1b[0mword=a") == "password=***"


def test_data() -> None:
    data = {
        "env": [{"name": "DB_PASS", "value": "a"}, {"name": "HOST", "value": "b"}],
        "password": "c",
        "\x1b[1md": (1, None),
    }
    assert sanitize_data(data) == {
        "env": [{"name": "DB_PASS", "value": "***"}, {"name": "HOST", "value": "b"}],
        "password": "***",
        "d": [1, None],
    }


def test_a_key_file_is_masked_but_not_its_path() -> None:
    assert sanitize_data({"keyfile": "madeUp19\n", "mongodb-keyfile": "madeUp19"}) == {
        "keyfile": "***",
        "mongodb-keyfile": "***",
    }
    paths = [{"keyfile": "/keys/keyfile"}, {"key-file": "tls.key"}, ["--keyfile", "keys/mongodb"]]
    assert sanitize_data(paths) == paths


def test_a_command_in_data_cannot_write_the_mask() -> None:
    kept, masked = sanitize_data({"commands": ["kubectl get pods", "kubectl set env sts/db PASSWORD=a"]})["commands"]
    assert kept == "kubectl get pods" and masked.splitlines()[1:] == ["# kubectl set env sts/db PASSWORD=***"]


def test_the_argument_after_a_flag() -> None:
    assert sanitize_data(["--password", "a", "--port", "1", "--token=b", "c"]) == [
        "--password",
        "***",
        "--port",
        "1",
        "--token=***",
        "c",
    ]
    assert sanitize_data({"command": ["redis-cli", "-a", "a", "ping"]})["command"] == ["redis-cli", "-a", "***", "ping"]
    assert redact("args:\n- --password\n- a\n- b") == "args:\n- --password\n- ***\n- b"


PIECES = st.sampled_from(
    ["password=", "password '", "a://b:", "@", "'", '"', "\\", " ", ";marker", "\x1b]", "\x07", "\x1b\\", "x"]
)


@given(st.lists(PIECES).map("".join))
def test_a_quoted_argument_stays_one_argument(text: str) -> None:
    assert len(shlex.split(sanitize(shlex.join(["echo", text])))) == 2


@pytest.mark.parametrize(
    "piece",
    [
        "a",
        "password=",
        'password="',
        "password ",
        "a:",
        "://a:",
        "a:b@",
        "\\",
        " ",
        "mysql -p ",
        "eyJ",
        "\x1b]",
        "bearer ",
        "token,",
        "Aa/",
        "\n",
        "\n token: |",
        "\ntoken:\n a",
        "user a on >",
        "</<password><![CDATA[",
        "</<password a",
        "tokens {",
        "AUTH ",
        "password $$",
        "echo -stdin ",
        "alias set ",
        "\na-pass ",
    ],
)
def test_long_input_takes_linear_time(piece: str) -> None:
    start = time.process_time()
    sanitize("password:// @" + piece * (100_000 // len(piece)))
    assert time.process_time() - start < 1
