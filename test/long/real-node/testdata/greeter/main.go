// Responds with $GREETING, and counts the requests for /visit in MariaDB.
package main

import (
	"database/sql"
	"fmt"
	"log"
	"net/http"
	"os"

	_ "github.com/go-sql-driver/mysql"
)

const edition = "first"

func main() {
	db, err := sql.Open("mysql", fmt.Sprintf("%s:%s@tcp(%s)/%s", os.Getenv("MARIADB_USER"),
		os.Getenv("MARIADB_PASSWORD"), os.Getenv("DB_HOST"), os.Getenv("MARIADB_DATABASE")))
	if err == nil {
		_, err = db.Exec("CREATE TABLE IF NOT EXISTS visits (id SERIAL)")
	}
	if err != nil {
		log.Fatal("cannot use the database: ", err)
	}

	http.HandleFunc("GET /{$}", func(page http.ResponseWriter, _ *http.Request) {
		var visits int
		if err := db.QueryRow("SELECT COUNT(*) FROM visits").Scan(&visits); err != nil {
			http.Error(page, err.Error(), http.StatusInternalServerError)
			return
		}
		fmt.Fprintf(page, "<h1>%s, %s edition, %d visits</h1>", os.Getenv("GREETING"), edition, visits)
	})
	http.HandleFunc("GET /visit", func(page http.ResponseWriter, _ *http.Request) {
		if _, err := db.Exec("INSERT INTO visits VALUES ()"); err != nil {
			http.Error(page, err.Error(), http.StatusInternalServerError)
		}
	})
	log.Print("listening on 8080")
	log.Fatal(http.ListenAndServe(":8080", nil))
}
