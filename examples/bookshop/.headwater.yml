name: bookshop
namespace: postgres://db.example:5432/shop
dialect: postgres
